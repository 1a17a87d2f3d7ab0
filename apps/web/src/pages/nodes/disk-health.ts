export const isFailing = (health: string | undefined): boolean =>
  health !== undefined && !/^(PASSED|OK|UNKNOWN)$/i.test(health)
