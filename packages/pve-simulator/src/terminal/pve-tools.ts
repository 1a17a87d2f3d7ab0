import { worldEvents } from '../control/world-events.ts'
import { changeSshKeys } from '../guests/accounts.ts'
import { guestShellHost } from '../screen/shell-hosts.ts'
import { isRunning } from '../world/guest.ts'
import { asOverSsh, listing, tool } from './api.ts'
import { type Program, type Programs, toText } from './program.ts'

function guestTools(name: 'qm' | 'pct', type: 'qemu' | 'lxc'): Programs {
  const guest = `~/${type}/*`
  const power = ['start', 'stop', 'shutdown', 'reboot', 'reset', 'suspend', 'resume']
  const verbs: Programs = {
    ...Object.fromEntries(power.map((verb) => [verb, tool(`POST ${guest}/status/${verb}`)])),
    list: listing(`~/${type}`, 'vmid status name'),
    status: ([vmid], { world, node }) =>
      `status: ${isRunning(world.guest(node.name, Number(vmid), type)) ? 'running' : 'stopped'}\n`,
    config: tool(`GET ${guest}/config`),
    set: tool(`PUT ${guest}/config`),
    pending: tool(`GET ${guest}/pending`),
    resize: tool(`PUT ${guest}/resize`, ['disk', 'size']),
    destroy: tool(`DELETE ${guest}`),
    migrate: tool(`POST ${guest}/migrate`, ['target']),
    clone: tool(`POST ${guest}/clone`, ['newid']),
    template: tool(`POST ${guest}/template`),
    listsnapshot: tool(`GET ${guest}/snapshot`),
    snapshot: tool(`POST ${guest}/snapshot`, ['snapname']),
    delsnapshot: tool(`DELETE ${guest}/snapshot/*`),
    rollback: tool(`POST ${guest}/snapshot/*/rollback`),
  }
  return Object.fromEntries(Object.entries(verbs).map(([verb, program]) => [`${name} ${verb}`, program]))
}

/** A volume's ID may have a slash, which is not a part of the path. */
const pvesh =
  (method: string): Program =>
  ([path = '', ...args], session) =>
    tool(`${method} ${path.replace(/(?<=\/content\/).+/, encodeURIComponent)}`)(args, session)

const execInContainer: Program = ([vmid, ...args], { world, node }) => {
  const guest = world.guest(node.name, Number(vmid), 'lxc')
  if (!isRunning(guest)) throw new Error(`container '${vmid}' not running!`)
  if (changeSshKeys(guest, args.join(' '))) return ''
  const name = args.find((word) => word !== '--') ?? ''
  const command = guestShellHost(world, guest).commands.get(name)
  return command ? `${command()}\n` : { status: 127, output: `${name}: command not found\n` }
}

/** PVE's command line tools. Most are another way to call its API. */
const renewCertificate: Program = async (_, { world, node }) => {
  await worldEvents['certificate-renew']?.(world, { node: node.name })
  return ''
}

export const pveTools: Programs = {
  ...guestTools('qm', 'qemu'),
  ...guestTools('pct', 'lxc'),
  ...asOverSsh('qm unlock', 'pct unlock', 'pct unmount', 'pvesm path', 'corosync-cfgtool'),
  ...asOverSsh('pvecm status', 'pvecm nodes', 'pvecm expected', 'pvecm delnode', 'pvecm updatecerts'),
  'pvecm updatecerts --force': renewCertificate,
  ...asOverSsh('pvecm qdevice setup', 'pvecm qdevice remove', 'ha-manager crm-command node-maintenance'),
  'pvesh get': pvesh('GET'),
  'pvesh set': pvesh('PUT'),
  'pvesh create': pvesh('POST'),
  'pvesh delete': pvesh('DELETE'),
  'qm agent': tool('POST ~/qemu/*/agent/*'),
  'qm cloudinit dump': tool('GET ~/qemu/*/cloudinit/dump', ['type']),
  'qm cloudinit pending': tool('GET ~/qemu/*/cloudinit'),
  'qm cloudinit update': tool('PUT ~/qemu/*/cloudinit'),
  'qm disk move': tool('POST ~/qemu/*/move_disk', ['disk', 'storage']),
  'qm disk resize': tool('PUT ~/qemu/*/resize', ['disk', 'size']),
  'qm terminal': ([vmid], { world, node }) => {
    if (world.guest(node.name, Number(vmid), 'qemu').config.serial0 !== 'socket')
      throw new Error('unable to find a serial interface')
    return 'In the simulation, the serial port is under Console on the page of the VM.\n'
  },
  qmrestore: tool('POST ~/qemu', ['archive', 'vmid']),
  'pct exec': execInContainer,
  'pct move-volume': tool('POST ~/lxc/*/move_volume', ['volume', 'storage']),
  'pct restore': tool('POST ~/lxc', ['vmid', 'ostemplate'], { restore: '1' }),
  vzdump: (args, session) => tool('POST ~/vzdump', args[0]?.startsWith('--') ? [] : ['vmid'])(args, session),
  // As if the user had answered both prompts.
  'pvecm add': (args, session) =>
    tool('POST /cluster/config/join', ['hostname'], {
      password: `${session.world.access.users.get('root@pam')?.password}\ncode`,
    })(args, session),
  'pvecm create': tool('POST /cluster/config', ['clustername']),
  'ha-manager status': listing('/cluster/ha/status/current', 'type status'),
  'ha-manager config': tool('GET /cluster/ha/resources'),
  'ha-manager add': tool('POST /cluster/ha/resources', ['sid']),
  'ha-manager set': tool('PUT /cluster/ha/resources/*'),
  'ha-manager remove': tool('DELETE /cluster/ha/resources/*'),
  'ha-manager rules set node-affinity': tool('PUT /cluster/ha/rules/*', [], { type: 'node-affinity' }),
  'ha-manager rules remove': tool('DELETE /cluster/ha/rules/*'),
  'pvesm status': listing('~/storage', 'storage type active total used avail'),
  'pvesm list': ([storage], session) => listing(`~/storage/${storage}/content`, 'volid format size')([], session),
  'pvesm set': tool('PUT /storage/*'),
  'pvesm remove': tool('DELETE /storage/*'),
  'pvesr status': listing('~/replication', 'id target last_sync fail_count'),
  'pvesr delete': tool('DELETE /cluster/replication/*'),
  'pvesr schedule-now': tool('POST ~/replication/*/schedule_now'),
  'pveum acl list': tool('GET /access/acl'),
  'pveum acl modify': tool('PUT /access/acl', ['path']),
  'pveum pool modify': tool('PUT /pools', ['poolid']),
  'pveum role add': tool('POST /access/roles', ['roleid']),
  'pveum role delete': tool('DELETE /access/roles/*'),
  'pveum user list': listing('/access/users', 'userid enable expire comment'),
  'pveum user add': tool('POST /access/users', ['userid']),
  'pveum user delete': tool('DELETE /access/users/*'),
  'pveum user token add': tool('POST /access/users/*/token/*'),
  'pveum user token remove': tool('DELETE /access/users/*/token/*'),
  pvesubscription: (_, session) => tool('GET ~/subscription')([], session),
  'pvenode acme cert renew': renewCertificate,
  pveversion: tool('GET ~/version'),
  pve8to9: (_, { world, node }) =>
    toText([
      node.updates.length === 0 ? 'PASS: no updates are waiting' : `WARN: ${node.updates.length} updates are waiting`,
      world.isWritable(node) ? 'PASS: /etc/pve is writable' : 'FAIL: no quorum',
    ]),
  'proxmox-boot-tool kernel list': (_, { node }) => toText([...new Set([node.kernel, node.nextKernel])]),
  'ceph health': tool('GET /cluster/ceph/status'),
  'ceph osd tree': tool('GET ~/ceph/osd'),
  'ceph osd set': tool('PUT /cluster/ceph/flags/*', [], { value: '1' }),
  'ceph osd unset': tool('PUT /cluster/ceph/flags/*', [], { value: '0' }),
}
