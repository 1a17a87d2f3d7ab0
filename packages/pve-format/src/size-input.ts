export type SizeUnit = 'MiB' | 'GiB'

const prefixes = ['K', 'M', 'G', 'T']

export const bytesPerUnit = (unit: SizeUnit): number => 1024 ** (unit === 'MiB' ? 2 : 3)

/**
 * Parses a size that a user typed into bytes: "8", "8G", "512 MiB", "1,5 GiB". As in PVE, all units are powers of 1024.
 * `unit` applies to a bare number. Returns null if the text is no size, or if its comma could be a thousands separator
 * ("1,024").
 */
export function parseSizeInput(text: string, unit: SizeUnit): number | null {
  const [, figure, prefix] = /^(\d{1,12}(?:[.,]\d{1,6})?)\s*(?:([KMGT])i?B?)?$/i.exec(text.trim()) ?? []
  if (figure === undefined || /^[1-9]\d{0,2},\d{3}$/.test(figure)) return null
  const factor = prefix === undefined ? bytesPerUnit(unit) : 1024 ** (prefixes.indexOf(prefix.toUpperCase()) + 1)
  return Number(figure.replace(',', '.')) * factor
}
