export type ParamValue = string | number | boolean | readonly string[] | undefined

/**
 * Encodes parameters for PVE's form decoder (docs/dev/pve-behaviour.md §2): it splits pairs at `&` and `;`, and each pair
 * at every `=`, so both must be escaped in values; a space is `%20`, never `+`. Booleans become 0/1, an array repeats
 * its key, undefined is left out.
 *
 * @throws TypeError for a number that is not finite.
 */
export function encodeForm(params: Readonly<Record<string, ParamValue>>): string {
  const pairs: string[] = []
  for (const [name, value] of Object.entries(params)) {
    if (value === undefined) continue
    const values = Array.isArray(value) ? value : [value]
    for (const item of values) pairs.push(`${encode(name)}=${encode(toFormText(item, name))}`)
  }
  return pairs.join('&')
}

/**
 * Encodes a parameter that PVE stores URL-encoded (`sshkeys`). PVE decodes it once with the form and again on use, so
 * it must be encoded before it is added to the form.
 */
export function urlencodedValue(text: string): string {
  return encode(text)
}

/**
 * Fills in a path template. Each value becomes exactly one segment.
 *
 * @throws TypeError when a value is missing, empty, or would leave its segment (`.`, `..`, `/`, `\`).
 */
export function fillPath(template: string, values: Readonly<Record<string, ParamValue>>): string {
  return template.replaceAll(/\{([a-z_-]+)\}/g, (_, name: string) => encodeSegment(name, values[name]))
}

/** Lists the `{placeholders}` of a path template, in order. */
export function pathParams(template: string): string[] {
  return [...template.matchAll(/\{([a-z_-]+)\}/g)].map((match) => match[1] ?? '')
}

function encodeSegment(name: string, value: ParamValue): string {
  if (typeof value !== 'string' && typeof value !== 'number') throw new TypeError(`${name} is missing`)
  const text = String(value)
  // pveproxy decodes the path before it looks it up, so an escaped slash would still be a slash. Only the name of a
  // volume may contain one, because it is the last part of its path.
  const parts = name === 'volume' ? text.split('/') : [text]
  if (parts.some((part) => part === '' || part === '.' || part === '..' || /[/\\]/.test(part)))
    throw new TypeError(`${name} is not usable in a path`)
  return encode(text)
}

// A lone surrogate would make encodeURIComponent throw; browsers also send a replacement character instead.
const encode = (text: string): string => encodeURIComponent(text.toWellFormed())

function toFormText(value: unknown, name: string): string {
  if (typeof value === 'boolean') return value ? '1' : '0'
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw new TypeError(`${name} is not a number`)
    return String(value)
  }
  return String(value)
}
