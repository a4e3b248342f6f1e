package store

import (
	"slices"

	"golang.org/x/sys/unix"
)

// network are the file systems that several computers can mount. FUSE includes sshfs; for its local file systems the
// result does no harm. Linux has no constants for the last three.
var network = []uint32{
	unix.NFS_SUPER_MAGIC, unix.SMB_SUPER_MAGIC, unix.CIFS_SUPER_MAGIC, unix.SMB2_SUPER_MAGIC, unix.NCP_SUPER_MAGIC,
	unix.AFS_SUPER_MAGIC, unix.AFS_FS_MAGIC, unix.CODA_SUPER_MAGIC,
	unix.CEPH_SUPER_MAGIC, unix.V9FS_MAGIC, unix.FUSE_SUPER_MAGIC,
	0x0BD00BD0, // Lustre
	0x47504653, // GPFS
	0x19830326, // BeeGFS
}

// shared reports whether a folder may be on a network file system.
func shared(dir string) bool {
	var about unix.Statfs_t
	return unix.Statfs(dir, &about) == nil && slices.Contains(network, uint32(about.Type))
}
