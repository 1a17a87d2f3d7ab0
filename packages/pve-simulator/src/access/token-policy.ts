import { serverError } from '../protocol/errors.ts'
import { propertiesOfOption } from '../world/datacenter-options.ts'
import type { World } from '../world/world.ts'

/** The expiry of a token that is created without one; 0 is never. */
export function defaultTokenExpiry(world: World): number {
  const { 'default-to-max-lifetime': isOn, 'max-lifetime': seconds } = propertiesOfOption(world, 'token-policy')
  return isOn === '1' && seconds !== undefined ? world.seconds() + Number(seconds) : 0
}

interface TokenSettings {
  readonly expire: number
  readonly privsep: boolean
}

/**
 * Checks a new token, or the settings that differ from `before` (pve-access-control: src/PVE/AccessControl.pm,
 * assert_token_policy).
 */
export function requireTokenPolicy(
  world: World,
  { expire, privsep }: TokenSettings,
  before?: TokenSettings & { readonly isRegenerated: boolean },
): void {
  const policy = propertiesOfOption(world, 'token-policy')
  const refusal = (text: string) =>
    serverError(`${before ? 'updating token info' : 'generating token'} failed: ${text}`)
  const isOn = (name: string) => policy[name] === '1'
  const seconds = Number(policy['max-lifetime'] ?? 0)
  if (expire !== before?.expire) {
    const mayExtend =
      !isOn('disallow-expiry-extension') || (before?.isRegenerated && isOn('allow-extension-on-regenerate'))
    if (!mayExtend && before?.expire && (expire === 0 || expire > before.expire))
      throw refusal('the datacenter token policy does not allow extending the expiration date of an existing token')
    if (expire === 0 && (seconds > 0 || isOn('require-expiry')))
      throw refusal('the datacenter token policy requires an expiration date')
    if (seconds > 0 && expire > world.seconds() + seconds)
      throw refusal(
        `the expiration date exceeds the maximum token lifetime of ${seconds} seconds set by the datacenter token policy`,
      )
  }
  if (!privsep && privsep !== before?.privsep && isOn('require-privilege-separation'))
    throw refusal('the datacenter token policy requires privilege separation')
}
