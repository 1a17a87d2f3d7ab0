/**
 * A property string such as `local-lvm:vm-100-disk-0,discard=on,size=32G`: an optional unnamed first value, then
 * options in order (pve-common: src/PVE/JSONSchema.pm, parse_property_string).
 */
export type PropertyString = { first: string | null; options: Readonly<Record<string, string>> }

export function parseProperty(text: string): PropertyString {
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

export const printProperty = ({ first, options }: PropertyString): string =>
  [...(first === null ? [] : [first]), ...Object.entries(options).map(([name, value]) => `${name}=${value}`)].join(',')

/** Sets one option of a property string, or removes it if `value` is null. The other options keep their order. */
export function withOption(text: string, name: string, value: string | null): string {
  const { first, options } = parseProperty(text)
  const { [name]: _, ...others } = options
  return printProperty({ first, options: value === null ? others : { ...options, [name]: value } })
}

/**
 * Whether a PVE boolean is true. PVE writes 1, but also accepts on, yes and true (pve-common: src/PVE/JSONSchema.pm,
 * parse_boolean).
 */
export const isPveTrue = (text: string | undefined): boolean => /^(1|on|yes|true)$/i.test(text ?? '')
/** Not the opposite of `isOn`: a setting that is absent has its default, and is neither. */
export const isPveFalse = (text: string | undefined): boolean => /^(0|off|no|false)$/i.test(text ?? '')
