export const isDiskFailing = (health: string | undefined): boolean =>
  health !== undefined && !/^(PASSED|OK|UNKNOWN)$/i.test(health)
