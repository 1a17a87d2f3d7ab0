import type { ImageFormat } from '@steward/images'
import { normalizeUploadName } from '@steward/pve-format'
import type { DiskImageDetails, UploadPlace } from '@steward/runbooks/forms'
import { cleanText } from '../../ui/index.ts'
import { type DiskImage, inspectDiskImage } from './disk-image.ts'

/** Problems for which PVE would refuse a disk image, found before it is sent. */
export type FileProblem = 'packed' | 'foreign' | 'part' | 'iso' | 'text' | 'ovf'

export type ExaminedFile = {
  /** The name under which PVE will store the file. */
  name: string
  inside: DiskImageDetails | null
  problem: FileProblem | null
  /** The command that decompresses the file, chosen by its content rather than its name. */
  unpack?: string
}

const endings: Partial<Record<ImageFormat, string>> = { qcow2: 'qcow2', vmdk: 'vmdk', ova: 'ova', raw: 'raw' }
/** Common file extensions of disk images. */
const known = /\.(qcow2?|img|raw|bin|dd|vmdk|ova|vhd|disk|iso)$/i

const problemOf = ({ format, isPart }: DiskImage): FileProblem | null =>
  isPart ? 'part' : format === 'packed' || format === 'foreign' || format === 'iso' || format === 'text' ? format : null

/**
 * The known compression formats. Some tools refuse files without their own extension, so those commands write to a new
 * file.
 */
const packers: readonly { magic: string; ending: RegExp; proper: string; other: string }[] = [
  { magic: 'fd377a58', ending: /\.xz$/i, proper: 'xz -dk {}', other: 'xz -dc {} > disk.img' },
  { magic: '28b52ffd', ending: /\.zst$/i, proper: 'zstd -d {}', other: 'zstd -dc {} > disk.img' },
  { magic: '425a68', ending: /\.bz2$/i, proper: 'bunzip2 -k {}', other: 'bunzip2 -c {} > disk.img' },
  { magic: '504b0304', ending: /^/, proper: 'unzip {}', other: '' },
  { magic: '377abcaf', ending: /^/, proper: '7z x {}', other: '' },
  { magic: '1f8b', ending: /\.gz$/i, proper: 'gunzip -k {}', other: 'gunzip -c {} > disk.img' },
]

function unpackerOf(start: Uint8Array, name: string): string | undefined {
  const hex = [...start].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  const packer = packers.find(({ magic }) => hex.startsWith(magic))
  return (
    packer && (packer.ending.test(name) ? packer.proper : packer.other).replace('{}', () => shellQuoteFileName(name))
  )
}
export const shellQuoteFileName = (name: string) => `'${cleanText(name, 200).plain.replaceAll("'", String.raw`'\''`)}'`

/**
 * Inspects a file before upload. PVE trusts a disk image's extension: it refuses most, and a wrong one yields a disk
 * that does not boot (docs/dev/pve-behaviour.md §10.1). So the extension is set from the content.
 */
export async function examineFile(
  { content, disk = content === 'import' }: UploadPlace,
  file: File,
): Promise<ExaminedFile> {
  if (!disk) return { name: normalizeUploadName(file.name), inside: null, problem: null }
  const read = async (from: number, length: number) =>
    new Uint8Array(await file.slice(from, from + length).arrayBuffer())
  const image = await inspectDiskImage(read, file.size)
  const unpack = image.format === 'packed' ? unpackerOf(await read(0, 4), file.name) : undefined
  const ending = content === 'iso' ? 'img' : (endings[image.format] ?? 'raw')
  return {
    name: `${normalizeUploadName(file.name).replace(known, '')}.${ending}`,
    inside: { name: null, cores: null, memory: null, system: null, boots: image.boots, bytes: image.bytes },
    problem: image.format === 'text' && /\.ovf$/i.test(file.name) ? 'ovf' : problemOf(image),
    ...(unpack !== undefined && { unpack }),
  }
}
