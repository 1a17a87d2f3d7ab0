const browsers = [
  ['Edge', /\bEdg/],
  ['Opera', /\bOPR\//],
  ['Firefox', /\b(?:Firefox|FxiOS)\//],
  ['Chrome', /\b(?:Chrome|CriOS)\//],
  ['Safari', /\bSafari\//],
] as const
const systems = [
  ['Android', /Android/],
  ['iOS', /iPhone|iPad/],
  ['Windows', /Windows/],
  ['macOS', /Mac OS X/],
  ['Linux', /Linux|X11/],
] as const

/** "Firefox, Linux": enough to recognise one's own devices. null if the browser is unknown. */
export function describeUserAgent(agent: string | undefined): string | null {
  const first = (kinds: typeof browsers | typeof systems) => kinds.find(([, sign]) => sign.test(agent ?? ''))?.[0]
  const known = [first(browsers), first(systems)].filter((name) => name !== undefined)
  return known.length === 0 ? null : known.join(', ')
}
