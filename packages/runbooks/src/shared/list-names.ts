const maxNamed = 20

export const listNames = (names: readonly string[]): string =>
  `${names.slice(0, maxNamed).join(', ')}${names.length > maxNamed ? ' …' : ''}`
