import { formatDetectionBytes, detectImageFormat, type DetectedImageFormat } from '@steward/images'
import { guessFirmware, type BootFirmware, type ReadBytes } from './partitions.ts'

export type DiskImage = DetectedImageFormat & {
  /** Size of the disk inside; null where the start of the file does not contain it. */
  bytes: number | null
  boots: BootFirmware | null
}

/** Examines a disk image without reading all of it. */
export async function inspectDiskImage(read: ReadBytes, size: number): Promise<DiskImage> {
  const head = await read(0, formatDetectionBytes)
  const { format, isPart } = detectImageFormat(head)
  const plain = { format, isPart, bytes: null, boots: null }
  if (format === 'qcow2') return { ...plain, ...(await inspectQcow2(head, read)) }
  if (format === 'vmdk') return isPart ? plain : { ...plain, bytes: view(head).getUint32(12, true) * 512 || null }
  if (format === 'iso') return { ...plain, bytes: size }
  return format === 'raw' ? { ...plain, bytes: size, boots: await guessFirmware(read) } : plain
}

const view = ({ buffer, byteOffset, byteLength }: Uint8Array) => new DataView(buffer, byteOffset, byteLength)

/** QEMU: docs/interop/qcow2.txt */
async function inspectQcow2(head: Uint8Array, read: ReadBytes): Promise<Pick<DiskImage, 'bytes' | 'boots'>> {
  const header = view(head)
  const version = header.getUint32(4)
  const features = version >= 3 ? header.getUint32(76) : 0
  const dataElsewhere = (features & 4) !== 0
  // Browsers can only unpack zlib.
  const isZlib = (features & 8) === 0
  return {
    bytes: Number(header.getBigUint64(24)),
    boots: dataElsewhere ? null : await guessFirmware(await disk(header, read, isZlib)).catch(() => null),
  }
}

/** The disk's first cluster, which holds its partition table. */
async function disk(header: DataView, read: ReadBytes, isZlib: boolean): Promise<ReadBytes> {
  const bits = header.getUint32(20)
  const entryAt = async (offset: bigint) => view(await read(Number(offset), 8)).getBigUint64(0)
  const offsetIn = 0x00ff_ffff_ffff_fe00n
  const second = (await entryAt(header.getBigUint64(40))) & offsetIn
  const entry = second === 0n ? 0n : await entryAt(second)
  const isPacked = (entry & (1n << 62n)) !== 0n
  const begins = isPacked ? 0n : entry & offsetIn
  const first = isPacked && isZlib ? await unpack(entry, bits, read) : new Uint8Array()
  return async (from, length) =>
    begins === 0n ? first.slice(from, from + length) : read(Number(begins) + from, Math.min(length, 2 ** bits - from))
}

async function unpack(entry: bigint, bits: number, read: ReadBytes): Promise<Uint8Array<ArrayBuffer>> {
  const split = BigInt(62 - (bits - 8))
  const from = Number(entry & ((1n << split) - 1n))
  const sectors = Number((entry & ((1n << 62n) - 1n)) >> split) + 1
  return inflateStart(await read(from, sectors * 512 - (from % 512)))
}

/**
 * The end of the packed bytes is unknown, and some browsers discard their output when they reach data behind it. So the
 * bytes are fed in small pieces, and the output up to an error is used.
 */
async function inflateStart(packedBytes: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
  const { readable, writable } = new DecompressionStream('deflate-raw')
  const found: Uint8Array[] = []
  const reader = readable.getReader()
  const collect = (async () => {
    for (;;) {
      const { done, value } = await reader.read()
      if (done) return
      found.push(value)
    }
  })()
  const writer = writable.getWriter()
  const feed = (async () => {
    for (let at = 0; at < packedBytes.length; at += 32)
      await writer.write(new Uint8Array(packedBytes.slice(at, at + 32)))
    await writer.close()
  })()
  await Promise.allSettled([collect, feed])
  return new Uint8Array(await new Blob(found.map((chunk) => new Uint8Array(chunk))).arrayBuffer())
}
