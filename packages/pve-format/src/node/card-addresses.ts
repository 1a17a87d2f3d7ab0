const hex = (decimal: string, digits: number): string => Number(decimal).toString(16).padStart(digits, '0')

/**
 * The PCI address in a name such as `enp0s31f6`, which for a USB card is that of its controller
 * (systemd.net-naming-scheme(7)). A virtual function is named after another device, and gives null.
 */
export function pciAddressInName(name: string): string | null {
  const [, domain = '0', bus, slot = '', pciFunction = '0'] =
    /^(?:en|wl|ib)(?:P(\d+))?p(\d+)s(\d+)(?:f(\d))?(?:[ndu][^v]*)?$/.exec(name) ?? []
  return bus === undefined ? null : `${hex(domain, 4)}:${hex(bus, 2)}:${hex(slot, 2)}.${pciFunction}`
}

/** The PCI address behind each name of a network card in the output of `ip -details address`. */
export const parseCardAddresses = (text: string): Record<string, string> =>
  Object.fromEntries(
    text.split(/^\d+: /m).flatMap((block) => {
      const names = block.match(/^[^:@\s]+|(?<=\baltname )\S+/g) ?? []
      const address = /\bparentbus pci parentdev (\S+)/.exec(block)?.[1] ?? names.map(pciAddressInName).find(Boolean)
      return address ? names.map((name) => [name, address]) : []
    }),
  )
