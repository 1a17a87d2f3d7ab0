/** The addresses that /etc/hosts gives a name. PVE skips loopback addresses (pve-cluster: src/pmxcfs/pmxcfs.c). */
export const addressesInHostsFile = (text: string, name: string): string[] =>
  text
    .toLowerCase()
    .split('\n')
    .flatMap((line) => {
      const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
      return names.includes(name.toLowerCase()) && !address.startsWith('127.') && address !== '::1' ? address : []
    })
