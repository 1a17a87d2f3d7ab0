/** Thresholds that had another name in an earlier release, which stored settings and scripts may still use. */
const newNames: Readonly<Record<string, string>> = { 'certificate-expiring.late': 'certificate-expiring.soon' }

/** If both names are given, the current one counts. */
export function withCurrentThresholdNames<T>(thresholds: Readonly<Record<string, T>>): Record<string, T> {
  const renamed = Object.entries(thresholds).flatMap(([name, value]) => {
    const now = newNames[name]
    return now === undefined ? [] : [[now, value] as const]
  })
  const kept = Object.entries(thresholds).filter(([name]) => !(name in newNames))
  return Object.fromEntries([...renamed, ...kept])
}
