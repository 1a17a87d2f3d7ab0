import { isInNetwork, parseCidr, parseIpv4 } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { type ComponentProps, useEffect, useRef } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { TextField } from '../../ui/index.ts'

type Props = Omit<ComponentProps<typeof TextField>, 'value'> & {
  value: string
  /** The IP address that the gateway is for, with its prefix length, and the node that may know the gateway. */
  of: { node: string | null; address: string }
  onFill: (value: string) => void
}

/** Suggests the node's own gateway where it is in the same network, until the user types another one. */
export function GatewayField({ of: { node, address }, value, onFill, onChange, ...rest }: Props) {
  const cluster = useClusterId()
  const query = useQuery({
    ...pveQuery(cluster, 'nodeNetwork', { node: node ?? '' }),
    enabled: node !== null,
  })
  const network = parseCidr(address)
  const known = (query.data?.data ?? []).find(({ gateway }) => {
    const at = parseIpv4(gateway)
    return network !== null && at !== null && isInNetwork(at, network)
  })?.gateway
  const written = useRef(value !== '')
  useEffect(() => {
    if (known !== undefined && !written.current) onFill(known)
  }, [known, onFill])
  return (
    <TextField
      {...rest}
      value={value}
      mono
      spellCheck={false}
      autoCapitalize="none"
      onChange={(event) => {
        written.current = true
        onChange?.(event)
      }}
    />
  )
}
