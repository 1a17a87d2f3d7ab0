import { isNetworkKey, isPveTrue, parseProperty, withOption, type ConfigValues } from '@steward/pve-format'

/** The lines that differ between the guest in use and its twin on standby. */
export const roleLinesOf = (config: ConfigValues): ConfigValues =>
  Object.fromEntries(Object.entries(config).filter(([key]) => key === 'onboot' || key === 'tags' || isNetworkKey(key)))

const cardsOf = (config: ConfigValues) => Object.entries(config).filter(([key]) => isNetworkKey(key))

/**
 * The guest on standby has the same addresses as the one in use, so it must not come up with a network. Without
 * `onboot` and tags, neither its node's boot nor a schedule by tag starts it.
 */
export const standbyLinesOf = (role: ConfigValues): Record<string, string | null> => ({
  ...Object.fromEntries(cardsOf(role).map(([key, line]) => [key, withOption(line, 'link_down', '1')])),
  tags: null,
  ...(isPveTrue(role['onboot']) && { onboot: '0' }),
})

/** Tags do not count: a user may well tag it as old. */
export const isOnStandby = (config: ConfigValues): boolean =>
  !isPveTrue(config['onboot']) &&
  cardsOf(config).every(([, line]) => isPveTrue(parseProperty(line).options['link_down']))
