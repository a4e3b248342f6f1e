package store

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"errors"
	"fmt"

	"github.com/klauspost/compress/zstd"
)

// maxBlob is the maximum size of a blob without compression.
const maxBlob = 256 << 20

// Both are safe for concurrent use.
var (
	packer, _   = zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1)) // the options are valid
	unpacker, _ = zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxBlob))
)

// Digest returns the SHA-256 hash of data, in hexadecimal.
func Digest(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:])
}

// PutBlob stores data, unless it is already stored, and returns its digest.
func (s *Store) PutBlob(ctx context.Context, data []byte) (digest string, err error) {
	digest = Digest(data)
	there, err := s.HasBlob(ctx, digest)
	if err != nil || there {
		return digest, err
	}
	const insert = `INSERT INTO grader_blobs (digest, size, data) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`
	_, err = s.db.ExecContext(ctx, insert, digest, len(data), packer.EncodeAll(data, nil))
	return digest, err
}

// HasBlob reports whether data with a digest is stored.
func (s *Store) HasBlob(ctx context.Context, digest string) (bool, error) {
	var one int
	err := s.db.QueryRowContext(ctx, `SELECT 1 FROM grader_blobs WHERE digest = $1`, digest).Scan(&one)
	if errors.Is(err, sql.ErrNoRows) {
		return false, nil
	}
	return err == nil, err
}

// Blob returns the data with the given digest. It returns an error if the stored data does not match the digest.
func (s *Store) Blob(ctx context.Context, digest string) ([]byte, error) {
	var packed []byte
	err := s.db.QueryRowContext(ctx, `SELECT data FROM grader_blobs WHERE digest = $1`, digest).Scan(&packed)
	if err != nil {
		return nil, fmt.Errorf("blob %.12s: %w", digest, err)
	}
	data, err := unpacker.DecodeAll(packed, nil)
	if err != nil {
		return nil, fmt.Errorf("blob %.12s: %w", digest, err)
	}
	if found := Digest(data); found != digest {
		return nil, fmt.Errorf("blob %.12s is damaged: its digest is %.12s", digest, found)
	}
	return data, nil
}
