import { type PassthroughDevice, listPassthroughDevices } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pveQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

/** The devices that a node can pass to a guest. Lists that the user may not see are left out. */
export function useDevices(node: string | null): { devices: PassthroughDevice[]; isPending: boolean } {
  const cluster = useClusterId()
  const enabled = node !== null
  const at = { node: node ?? '' }
  const usb = useQuery({ ...pveQuery(cluster, 'nodeUsb', at), enabled })
  const pci = useQuery({ ...pveQuery(cluster, 'nodePci', at), enabled })
  const usbMappings = useQuery({ ...pveQuery(cluster, 'usbMappings', {}), enabled })
  const pciMappings = useQuery({ ...pveQuery(cluster, 'pciMappings', {}), enabled })
  return {
    devices: listPassthroughDevices({
      usb: usb.data?.data,
      pci: pci.data?.data,
      usbMappings: usbMappings.data?.data,
      pciMappings: pciMappings.data?.data,
    }),
    isPending: [usb, pci, usbMappings, pciMappings].some((query) => query.isLoading),
  }
}
