/** Major and minor number of a version such as "8.4.1". */
const releaseOf = (version: string) => version.split('.').map((number) => Number.parseInt(number, 10) || 0)

/** Whether a version of PVE belongs to this release, such as "8.4", or to a newer one. Patches are not compared. */
export function isVersionAtLeast(version: string, release: string): boolean {
  const [major = 0, minor = 0] = releaseOf(version)
  const [leastMajor = 0, leastMinor = 0] = releaseOf(release)
  return major > leastMajor || (major === leastMajor && minor >= leastMinor)
}
