import type { AddressNow } from '../pve-reader.ts'

const bitsOf = (address: string): string | null => {
  if (!address.includes(':'))
    return address
      .split('.')
      .map((part) => binary(Number(part), 8))
      .join('')
  const [head = '', tail] = address.split('::')
  const groups = (text: string) => (text === '' ? [] : text.split(':'))
  const [before, after] = [groups(head), groups(tail ?? '')]
  const between = tail === undefined ? 0 : 8 - before.length - after.length
  const all = [...before, ...Array<string>(Math.max(0, between)).fill('0'), ...after]
  return all.length === 8 ? all.map((group) => binary(Number.parseInt(group, 16), 16)).join('') : null
}
const binary = (value: number, width: number) => value.toString(2).padStart(width, '0')

export const looksLikeIpAddress = (text: string): boolean => /^[\d.]+$|:/.test(text)

/** Whether another address is in the network of this one. */
export function isInSameSubnet({ address, prefix }: Pick<AddressNow, 'address' | 'prefix'>, other: string): boolean {
  if (address.includes(':') !== other.includes(':')) return false
  const [a, b] = [bitsOf(address), bitsOf(other)]
  return a !== null && b !== null && a.slice(0, prefix) === b.slice(0, prefix)
}
