/** The simulated versions of PVE, newest first. The first one is the default. */
export const pveVersions = ['9.3', '9.2', '9.1', '8.4'] as const

type Version = (typeof pveVersions)[number]

export const isSince = (first: Version, { pve }: { readonly pve: Version }): boolean =>
  pveVersions.indexOf(pve) <= pveVersions.indexOf(first)
