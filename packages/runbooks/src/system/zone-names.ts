/** JavaScript still lists these zones under former names, which Debian 13 no longer installs. */
const currentNames = `Africa/Asmara America/Argentina/Buenos_Aires America/Argentina/Catamarca America/Argentina/Cordoba
  America/Argentina/Jujuy America/Argentina/Mendoza America/Atikokan America/Indiana/Indianapolis
  America/Kentucky/Louisville America/Nuuk Asia/Ho_Chi_Minh Asia/Kathmandu Asia/Kolkata Asia/Yangon Atlantic/Faroe
  Europe/Kyiv Pacific/Chuuk Pacific/Kanton Pacific/Pohnpei`.split(/\s+/)

function resolveZone(timeZone: string): string | null {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone
  } catch {
    return null
  }
}

/** The zone that a name or its city stands for, in any case; null if there is none. */
export function findTimeZone(typed: string): string | null {
  const wanted = typed.trim().replaceAll(' ', '_').toLowerCase()
  const known = ['UTC', ...currentNames, ...Intl.supportedValuesOf('timeZone')]
  const found = known.find((name) => `/${name.toLowerCase()}`.endsWith(`/${wanted}`)) ?? resolveZone(wanted)
  if (found === null || !known.includes(found)) return null
  return currentNames.find((name) => resolveZone(name) === found) ?? found
}
