import { constants, crc32, deflateRawSync } from 'node:zlib'

/**
 * A self-contained chunk of a gzip stream. Hundreds of streams receive the same messages, so each message is compressed
 * once for all of them; a compressor per stream would repeat the work and hold 256 KiB. The browser can decode each
 * chunk as soon as it arrives.
 */
export type GzipChunk = { plain: Buffer; packed: Buffer }

export const compressChunk = (plain: Buffer): GzipChunk => ({
  plain,
  packed: deflateRawSync(plain, { finishFlush: constants.Z_SYNC_FLUSH }),
})

/** RFC 1952: magic number, deflate, no flags, no time, no hints, unknown system. */
const header = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff])
/** The last block of deflate, empty. */
const lastBlock = Buffer.from([3, 0])

/** Joins pieces to a valid gzip stream. */
export function createGzipStream() {
  let checksum = 0
  let length = 0
  let begun = false
  return {
    next({ plain, packed }: GzipChunk): Buffer {
      checksum = crc32(plain, checksum)
      length = (length + plain.length) % 2 ** 32
      if (begun) return packed
      begun = true
      return Buffer.concat([header, packed])
    },
    end(): Buffer {
      const sums = Buffer.alloc(8)
      sums.writeUInt32LE(checksum, 0)
      sums.writeUInt32LE(length, 4)
      return Buffer.concat([begun ? lastBlock : Buffer.concat([header, lastBlock]), sums])
    },
  }
}
