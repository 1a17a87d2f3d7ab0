/**
 * A value with parts, such as `local-lvm:vm-100-disk-0,discard=on,size=32G`: an optional first value without a name,
 * then options in their order (pve-common: src/PVE/JSONSchema.pm, parse_property_string).
 */
export type Property = { first: string | null; options: Readonly<Record<string, string>> }

export function parseProperty(text: string): Property {
  let first: string | null = null
  const options: Record<string, string> = {}
  for (const [index, part] of text.split(',').entries()) {
    const at = part.indexOf('=')
    // Only the first part may lack a name; the name of a volume may itself contain "=".
    if (index === 0 && (at < 0 || /[:/]/.test(part.slice(0, at)))) first = part
    else if (part !== '') options[at < 0 ? part : part.slice(0, at)] = at < 0 ? '' : part.slice(at + 1)
  }
  return { first: first === '' ? null : first, options }
}

export const printProperty = ({ first, options }: Property): string =>
  [...(first === null ? [] : [first]), ...Object.entries(options).map(([name, value]) => `${name}=${value}`)].join(',')

/** The same text with one option changed or, for null, removed; the others keep their places. */
export function withOption(text: string, name: string, value: string | null): string {
  const { first, options } = parseProperty(text)
  const { [name]: _, ...others } = options
  return printProperty({ first, options: value === null ? others : { ...options, [name]: value } })
}

/** PVE writes 1, but accepts all of these (pve-common: src/PVE/JSONSchema.pm, parse_boolean). */
export const isOn = (text: string | undefined): boolean => /^(1|on|yes|true)$/i.test(text ?? '')
/** Not the opposite of `isOn`: a setting that is absent has its default, and is neither. */
export const isOff = (text: string | undefined): boolean => /^(0|off|no|false)$/i.test(text ?? '')
