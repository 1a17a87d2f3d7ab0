/** Reads `length` bytes of a file, fewer at its end. */
export type ReadBytes = (from: number, length: number) => Promise<Uint8Array>

/** The firmware that a disk's partitions are made for. */
export type BootFirmware = 'bios' | 'uefi' | 'both'

const sector = 512
/** As stored on a disk: the first three groups of a GUID have their bytes reversed. */
const efiSystem = '28732ac11ff8d211ba4b00a0c93ec93b'
const biosBoot = '4861682149646f6e744e656564454649'
const hex = (bytes: Uint8Array) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')

/** null: there is no sign that the disk boots at all. */
export async function guessFirmware(read: ReadBytes): Promise<BootFirmware | null> {
  const start = await read(0, 34 * sector)
  if (start[510] !== 0x55 || start[511] !== 0xaa) return null
  const types = [0, 1, 2, 3].map((at) => start[446 + at * 16 + 4] ?? 0)
  if (!types.includes(0xee)) return ofOld(start, types)
  const entries = Array.from({ length: 128 }, (_, at) =>
    start.subarray(2 * sector + at * 128, 2 * sector + at * 128 + 56),
  )
  const kinds = entries.map((entry) => hex(entry.subarray(0, 16)))
  // Bit 2 of a partition's attributes: bootable by a BIOS.
  const bios = kinds.includes(biosBoot) || entries.some((entry) => ((entry[48] ?? 0) & 4) !== 0)
  const uefi = kinds.includes(efiSystem)
  return uefi ? (bios ? 'both' : 'uefi') : bios ? 'bios' : null
}

/** Without a GPT, a BIOS boots the partition that is marked as active. */
function ofOld(start: Uint8Array, types: readonly number[]): BootFirmware | null {
  const active = [0, 1, 2, 3].some((at) => start[446 + at * 16] === 0x80)
  const hasCode = start.subarray(0, 440).some((byte) => byte !== 0)
  if (types.includes(0xef)) return active && hasCode ? 'both' : 'uefi'
  return hasCode && types.some((type) => type !== 0) ? 'bios' : null
}
