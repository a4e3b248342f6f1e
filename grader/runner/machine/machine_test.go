package machine

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Read finds the limits in both versions of control groups, and those of the groups above.
func TestRead(t *testing.T) {
	const twoGigabytes = "MemTotal:        2097152 kB\nMemFree:          524288 kB\n"
	const none = "9223372036854771712\n"
	for _, tc := range []struct {
		name  string
		files map[string]string
		want  Limits
	}{
		{"no control groups", nil, Limits{}},
		{"only physical memory", map[string]string{"proc/meminfo": twoGigabytes}, Limits{Memory: 2 << 30}},
		{"a group allows more than the computer has", map[string]string{
			"proc/meminfo":             twoGigabytes,
			"proc/self/cgroup":         "0::/\n",
			"sys/fs/cgroup/memory.max": "4294967296\n",
		}, Limits{Memory: 2 << 30}},
		{
			name: "a container, version 2",
			files: map[string]string{
				"proc/self/cgroup":         "0::/\n",
				"sys/fs/cgroup/memory.max": "805306368\n",
				"proc/meminfo":             twoGigabytes,
				"sys/fs/cgroup/cpu.max":    "50000 100000\n",
			},
			want: Limits{0.5, 768 << 20},
		},
		{
			name: "no limits, version 2",
			files: map[string]string{
				"proc/self/cgroup":                    "0::/user.slice\n",
				"sys/fs/cgroup/user.slice/memory.max": "max\n",
				"sys/fs/cgroup/user.slice/cpu.max":    "max 100000\n",
			},
			want: Limits{},
		},
		{"a group above has less", map[string]string{
			"proc/self/cgroup":                    "0::/job/step\n",
			"sys/fs/cgroup/job/step/memory.max":   "max\n",
			"sys/fs/cgroup/job/memory.max":        "4294967296\n",
			"sys/fs/cgroup/job/step/cpu.max":      "400000 100000\n",
			"sys/fs/cgroup/job/cpu.max":           "300000 100000\n",
			"sys/fs/cgroup/job/other/memory.max":  "1\n",
			"sys/fs/cgroup/memory/no/controllers": "",
		}, Limits{3, 4 << 30}},
		{
			name: "a container, version 1: its group is the top",
			files: map[string]string{
				"proc/self/cgroup": "7:memory:/docker/1f0c\n3:cpu,cpuacct:/docker/1f0c\n" +
					"1:name=systemd:/docker/1f0c\n0::/\n",
				"sys/fs/cgroup/memory/memory.limit_in_bytes":  "805306368\n",
				"sys/fs/cgroup/cpu/cpu.cfs_quota_us":          "150000\n",
				"sys/fs/cgroup/cpu/cpu.cfs_period_us":         "100000\n",
				"sys/fs/cgroup/cpuacct/cpuacct.usage":         "1\n",
				"sys/fs/cgroup/systemd/notify_on_release":     "0\n",
				"sys/fs/cgroup/unified/cgroup.controllers":    "\n",
				"sys/fs/cgroup/memory/a/b/limit_of_somebodys": "1\n",
			},
			want: Limits{1.5, 768 << 20},
		},
		{"no limits, version 1", map[string]string{
			"proc/self/cgroup":                           "4:memory:/\n1:cpu:/\n",
			"sys/fs/cgroup/memory/memory.limit_in_bytes": none,
			"sys/fs/cgroup/cpu/cpu.cfs_quota_us":         "-1\n",
			"sys/fs/cgroup/cpu/cpu.cfs_period_us":        "100000\n",
		}, Limits{}},
		{
			name: "nonsense",
			files: map[string]string{
				"proc/self/cgroup":         "x\n0::/../..\n",
				"proc/meminfo":             "MemTotal: plenty\n",
				"sys/fs/cgroup/memory.max": "many\n",
				"sys/fs/cgroup/cpu.max":    "1\n",
			},
			want: Limits{},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			root := t.TempDir()
			for name, text := range tc.files {
				at := filepath.Join(root, name)
				require.NoError(t, os.MkdirAll(filepath.Dir(at), 0o755))
				require.NoError(t, os.WriteFile(at, []byte(text), 0o644))
			}
			require.Equal(t, tc.want, Read(root))
		})
	}
}

func TestJobs(t *testing.T) {
	require.Equal(t, 1, Limits{Processors: 0.5, Memory: 768 << 20}.Jobs(1<<30))
	require.Equal(t, 1, Limits{Memory: 1 << 30}.Jobs(1<<30))
	require.GreaterOrEqual(t, Limits{}.Jobs(1<<30), 1)
	require.EqualValues(t, 576<<20, Limits{Memory: 768 << 20}.Largest())
	require.EqualValues(t, 100, Limits{Memory: 200}.Largest())
	require.Zero(t, Limits{}.Largest())
}
