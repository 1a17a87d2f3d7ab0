import type { PveApi } from '@steward/pve-client'

/** Sends a power action straight to PVE, and returns its task. */
export async function sendPower(
  api: PveApi,
  kind: 'qemu' | 'lxc',
  { node, vmid }: { node: string; vmid: number },
  action: 'start' | 'stop' | 'shutdown',
): Promise<string> {
  const { data } = await api.callRaw({ method: 'POST', path: `/nodes/${node}/${kind}/${vmid}/status/${action}` })
  return String(data)
}
