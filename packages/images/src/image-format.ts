/** The type of a file by its first bytes. `raw`: no other type was recognized. */
export type ImageFormat = 'qcow2' | 'vmdk' | 'ova' | 'iso' | 'raw' | 'packed' | 'foreign' | 'text'

export type DetectedImageFormat = {
  format: ImageFormat
  /** Whether the image depends on another file, in which case PVE rejects it. */
  isPart: boolean
}

/** The number of bytes that are needed to recognize the format: an ISO image has its signature at 32 KiB. */
export const formatDetectionBytes = 32_774

const is = (bytes: Uint8Array, at: number, text: string) =>
  Array.from({ length: text.length }, (_, index) => bytes[at + index] === text.codePointAt(index)).every(Boolean)

/** gzip, xz, zstd, bzip2; zip, 7z */
const packed = ['\x1f\x8b', '\xfd7zXZ', '\x28\xb5\x2f\xfd', 'BZh', 'PK\x03\x04', '7z\xbc\xaf']

export function detectImageFormat(start: Uint8Array): DetectedImageFormat {
  const whole = (format: ImageFormat): DetectedImageFormat => ({ format, isPart: false })
  if (packed.some((magic) => is(start, 0, magic))) return whole('packed')
  if (is(start, 0, 'QFI\xfb')) return { format: 'qcow2', isPart: hasMore(start) }
  if (is(start, 0, 'KDMV')) return whole('vmdk')
  if (is(start, 0, '# Disk DescriptorFile')) return { format: 'vmdk', isPart: true }
  if (is(start, 257, 'ustar')) return whole('ova')
  // Hyper-V, VirtualBox
  if (is(start, 0, 'vhdxfile') || is(start, 0, 'conectix') || is(start, 0x40, '\x7f\x10\xda\xbe'))
    return whole('foreign')
  if (isDisc(start)) return whole('iso')
  return whole(isText(start) ? 'text' : 'raw')
}

/** ISO 9660, and images with UDF only (ECMA-119 8.1, ECMA-167 2/9). */
const isDisc = (start: Uint8Array) => ['CD001', 'BEA01', 'NSR0'].some((magic) => is(start, 32_769, magic))

/**
 * Checks a file's first bytes against the content type that it is uploaded as. PVE only checks disk images, and stores
 * everything else unchecked. Returns `other` if the file is neither that type nor a web page, and null if it matches.
 */
export function findFormatMismatch(
  kind: 'iso' | 'vztmpl' | 'import',
  name: string,
  start: Uint8Array,
): 'text' | 'other' | null {
  if (isText(start)) return 'text'
  const isOfKind = {
    // Images for USB sticks, and disks for an import, also have the extension .img.
    iso: () => isDisc(start) || /\.img$/i.test(name),
    vztmpl: () => tarballs.some((magic) => is(start, 0, magic)) || is(start, 257, 'ustar'),
    import: () => true,
  }
  return isOfKind[kind]() ? null : 'other'
}
const tarballs = packed.slice(0, 4)

/** Whether a qcow2 image has a backing file or a separate data file (QEMU, docs/interop/qcow2.txt). */
function hasMore(start: Uint8Array): boolean {
  if (start.length < 80) return false
  const header = new DataView(start.buffer, start.byteOffset, start.byteLength)
  const features = header.getUint32(4) >= 3 ? header.getUint32(76) : 0
  return header.getBigUint64(8) !== 0n || (features & 4) !== 0
}

/** Detects a web page, such as a sign-in page, that was served instead of the file. */
const isText = (start: Uint8Array) =>
  /^\s*<(?:!doctype|html|\?xml)/i.test(String.fromCharCode(...start.subarray(0, 200)))
