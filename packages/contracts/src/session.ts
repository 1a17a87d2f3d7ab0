export const demoTroubles = [
  'fill-storage',
  'hang-shutdown',
  'unplug-node',
  'cut-power',
  'break-guest',
  'wrong-vlan',
  'refuse-boot',
  'flood-disk',
  'fail-disk',
  'lose-boot-disk',
] as const
export type DemoTrouble = (typeof demoTroubles)[number]

/** The response of an OpenID provider, with the provider's parameter names. */
export type OpenIdAnswer = {
  code?: string | undefined
  state?: string | undefined
  error?: string | undefined
  description?: string | undefined
}
