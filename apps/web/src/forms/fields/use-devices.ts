import { type Device, devicesIn } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { pve } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

/** The devices that a node can pass to a guest. Lists that the user may not see are left out. */
export function useDevices(node: string | null): { devices: Device[]; isPending: boolean } {
  const cluster = useClusterId()
  const enabled = node !== null
  const at = { node: node ?? '' }
  const usb = useQuery({ ...pve(cluster, 'nodeUsb', at), enabled })
  const pci = useQuery({ ...pve(cluster, 'nodePci', at), enabled })
  const usbMappings = useQuery({ ...pve(cluster, 'usbMappings', {}), enabled })
  const pciMappings = useQuery({ ...pve(cluster, 'pciMappings', {}), enabled })
  return {
    devices: devicesIn({
      usb: usb.data?.data,
      pci: pci.data?.data,
      usbMappings: usbMappings.data?.data,
      pciMappings: pciMappings.data?.data,
    }),
    isPending: [usb, pci, usbMappings, pciMappings].some((query) => query.isLoading),
  }
}
