import { isTestVmid, testPool, toWireRequest, type Act } from '@steward/runbooks'

const neverSent = ['force', 'start', 'live-restore', 'destroy-unreferenced-disks']

/**
 * The token needs VM.Backup to read backups, with which PVE would also let it restore over any guest. So Steward
 * decides here which calls it sends, whatever a runbook asks for.
 */
export function mayTestSend(act: Act): boolean {
  if (act.kind !== 'pve') return false
  const { path, parameters } = toWireRequest(act, () => '')
  if (neverSent.some((name) => name in parameters)) return false
  const call = `${act.method} ${path}`
  if (/^PUT \/nodes\/[^/]+\/storage\/[^/]+\/content\/[^/]+$/.test(call))
    return Object.keys(parameters).join() === 'protected'
  if (/^POST \/nodes\/[^/]+\/(?:qemu|lxc)$/.test(call))
    return isTestVmid(Number(parameters['vmid'])) && parameters['pool'] === testPool
  const [, vmid] = /^\w+ \/nodes\/[^/]+\/(?:qemu|lxc)\/(\d+)(?:\/config|\/status\/(?:start|stop))?$/.exec(call) ?? []
  return isTestVmid(Number(vmid))
}
