// Adds what some of the supported browsers lack. It is imported before all other code.
/* oxlint-disable typescript/unbound-method -- the methods are assigned, not called */

Map.groupBy ??= <Key, Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key) => {
  const groups = new Map<Key, Item[]>()
  for (const [index, item] of [...items].entries()) {
    const key = keyOf(item, index)
    const group = groups.get(key) ?? []
    group.push(item)
    groups.set(key, group)
  }
  return groups
}

// Safari 16 takes an undefined base for an invalid one, so the arguments are passed on as they are.
URL.parse ??= (...args) => {
  try {
    return new URL(...args)
  } catch {
    return null
  }
}
URL.canParse ??= (...args) => URL.parse(...args) !== null

// On Linux without a locale, a browser may report `C`. Libraries pass the language to Intl, which then throws.
try {
  Intl.getCanonicalLocales(navigator.language)
} catch {
  Object.defineProperty(navigator, 'language', { value: 'en' })
}

export async function loadPopoverPolyfill(): Promise<void> {
  if (!('popover' in HTMLElement.prototype)) await import('@oddbird/popover-polyfill')
}
