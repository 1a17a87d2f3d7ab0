/** The network of a node. */
export const network = {
  'network.bridge-form': 'Create bridge',
  'network.bond-form': 'Create bond',
  'network.vlan-form': 'Create VLAN',
  'network.edit-form': 'Edit network interface',
  'network.create-title': 'Create {{name}} on {{node}}',
  'network.create-step': 'Save {{name}} as a pending change',
  'network.edit-title': 'Edit {{name}} on {{node}}',
  'network.edit-step': 'Save the new settings of {{name}} as a pending change',
  'network.remove-title': 'Remove {{name}} from {{node}}',
  'network.remove-step': 'Save the removal of {{name}} as a pending change',
  'network.waits': 'Takes effect when the pending changes are applied',
  'network.rescan-title': 'Look for new network cards on {{node}}',
  'network.rescan-costs': 'PVE’s API services are reloaded. Guests and the network are not affected.',
  'network.rescan-reload': 'Reload {{service}}',
  'network.rescan-compare': 'Read the list of network cards',
  'network.rescan-waiting': 'The reloaded services are still starting',
  'network.rescan-found': 'Found: {{names}}',
  'network.rescan-none':
    'No new card was found. Try another USB port, and check that {{node}} has a driver for the card.',
  'network.others-wait': 'Other changes are pending too. All of them are applied together.',
  'network.undo': 'Restores the previous settings of {{name}}, again as a pending change',
  'network.changed': '{{name}} was changed in the meantime',
  'network.not-saved': 'PVE does not show the new settings of {{name}}',

  'network.name': 'Name',
  'network.name-rule': 'Letters, digits and _, up to 10 characters, for example vmbr1',
  'network.bond-rule': 'bond and a number, for example bond0',
  'network.ports': 'Ports',
  'network.ports-why':
    'Network cards and bonds that connect the bridge. None: guests reach only each other and the node.',
  'network.slaves': 'Network cards',
  'network.slaves-why': 'They act as one connection',
  'network.device': 'VLAN device',
  'network.device-why': 'The card, bond or bridge that carries the VLAN',
  'network.vlan-aware': 'VLAN aware',
  'network.vlan-aware-why': 'Each guest can be in a VLAN of its own, by the VLAN tag of its network card',
  'network.cidr': 'IPv4 address',
  'network.cidr-why': 'Address of the node, for example 192.168.1.11/24. A bridge for guests works without one.',
  'network.cidr-rule': 'An address with its prefix length, for example 192.168.1.11/24',
  'network.gateway': 'Gateway',
  'network.gateway-why': 'Only one interface of a node can have it',
  'network.cidr6': 'IPv6 address',
  'network.gateway6': 'IPv6 gateway',
  'network.mtu': 'MTU',
  'network.mtu-why': 'Empty: 1500. All devices in the network must support a larger value.',
  'network.comment': 'Comment',
  'network.mode': 'Bond mode',
  'network.mode-active-backup': 'active-backup',
  'network.mode-active-backup-why': 'One card is used, the others replace it when it fails. Works with every switch.',
  'network.mode-802-3ad': 'LACP (802.3ad)',
  'network.mode-802-3ad-why': 'All cards are used. LACP must be configured on the same ports of the switch.',
  'network.mode-balance-alb': 'balance-alb',
  'network.mode-balance-alb-why':
    'Distributes traffic in both directions without a special switch. Not recommended below a bridge.',
  'network.mode-balance-tlb': 'balance-tlb',
  'network.mode-balance-tlb-why': 'Distributes outgoing traffic only, without a special switch',
  'network.mode-balance-xor': 'balance-xor',
  'network.mode-balance-xor-why': 'One card per connection partner. The switch needs a static port group.',
  'network.mode-balance-rr': 'balance-rr',
  'network.mode-balance-rr-why':
    'Packets alternate between the cards and can arrive out of order. The switch needs a static port group.',
  'network.mode-broadcast': 'broadcast',
  'network.mode-broadcast-why': 'Sends everything on all cards. For special cases only.',

  'network.taken': '{{name}} already exists',
  'network.missing': '{{name}} not found',
  'network.not-ours': '{{name}} has the type {{type}}. Edit it in PVE.',
  'network.wireless':
    '{{port}} is a Wi-Fi card and cannot be a port: access points drop packets of guests. Use a cable or a USB network card, or pass {{port}} through to one guest.',
  'network.port-used': '{{port}} is already a port of {{name}}. Remove it there first.',
  'network.port-missing': '{{port}} not found on this node',
  'network.port-address': '{{port}} has the address {{address}}. Remove it there and enter it here.',
  'network.no-slaves': 'A bond needs at least one network card',
  'network.gateway-twice': '{{name}} already has the gateway. Remove it there first.',
  'network.bridged': '{{name}} is a port. The address belongs to its bridge or bond.',
  'network.dhcp':
    '{{name}} gets its address by DHCP, which PVE’s API cannot save. Enter a fixed address, or edit /etc/network/interfaces on the node.',
  'network.automatic6':
    '{{name}} gets its IPv6 address automatically, which PVE’s API cannot save. The address is lost unless you enter a fixed one.',
  'network.in-use': '{{users}} uses {{name}}. Change or remove it first.',
  'network.guests_one': '{{count}} guest uses {{name}}, loses its network, and can no longer start: {{names}}',
  'network.guests_other': '{{count}} guests use {{name}}, lose their network, and can no longer start: {{names}}',
  'network.no-guests': 'No guest uses {{name}}',
  'network.way':
    '{{node}} is reached through {{names}} (address {{address}}). Check the new settings carefully before you apply them.',

  'network.nothing': 'No pending changes on {{node}}',
  'network.apply-title': 'Apply network changes on {{node}}',
  'network.apply-step': 'Apply the changes, then check that the node responds',
  'network.apply-costs': 'Connections through changed interfaces can be interrupted for a few seconds',
  'network.apply-way':
    '{{node}} is reached through {{names}} (address {{address}}). If the new settings are wrong, {{node}} is unreachable until they are corrected at its console. The commands are in the plan below: keep this page open.',
  'network.apply-way-held':
    '{{node}} is reached through {{names}} (address {{address}}). If the new settings are wrong, {{node}} is unreachable until it restores the previous ones by itself.',
  'network.apply-self-held':
    'Steward runs on {{node}} and would be unreachable too, until the previous settings are restored',
  'network.apply-self': 'Steward runs on {{node}} and would be unreachable too. Note down the commands first.',
  'network.apply-guests_one': 'Network of {{count}} guest can be interrupted: {{names}}',
  'network.apply-guests_other': 'Network of {{count}} guests can be interrupted: {{names}}',
  'network.apply-undo': 'Edit the interfaces again and apply',
  'network.changed-since': 'The pending changes on {{node}} have changed. Review them first.',
  'network.still-waits': 'Changes are still pending on {{node}}',
  'network.cut-off': '{{node}} has not responded since the network change',
  'network.not-active': 'Saved, but not active on {{node}}: {{names}}. See ifreload -a on the node.',
  'network.no-autostart': '{{name}} has an address but no autostart, so the address is not used',
  'network.not-applied': 'The changes are not in effect on {{node}}',
  'network.way-back':
    'If {{node}} does not respond afterwards: sign in as root at its console and restore the previous settings',

  'network.way-back-held':
    'Only if {{node}} does not come back by itself: sign in as root at its console and restore the previous settings',
  'network.apply-ha':
    'HA is in use. If the change cuts {{node}} off from the cluster, HA can reset it after a minute, with all its guests, before the network is restored.',
  'network.apply-ha-held':
    'HA resets {{node}} after a minute without quorum, so you have only {{seconds}} s to keep the change. If restoring the network is slow, HA can still reset it.',
  'address.form': 'Change this node’s address',
  'address.title': 'Change the address of {{node}} to {{address}}',
  'address.new': 'New address',
  'address.new-why':
    'With its prefix length, such as 192.168.1.20/24. Steward and the other nodes must be able to reach it.',
  'address.gateway-why': 'Leave it empty to keep the current gateway',
  'address.costs': 'Guests keep running. Open connections to the old address end, also those to network storages.',
  'address.corosync': 'Corosync uses {{address}}. Without it, {{node}} loses this link to the cluster.',
  'address.corosync-unknown': 'Could not check whether corosync uses {{address}}',
  'address.members-offline': 'All nodes must be online, or they would not learn the new address',
  'address.pending': '{{node}} has pending network changes. Apply or discard them first.',
  'address.unsupported':
    '{{name}} must be a Linux interface with a static IPv4 address and no dot in its name. Otherwise add the new address on another interface, and edit the corosync links.',
  'address.same': '{{name}} already has the address {{address}}',
  'address.link-name':
    'corosync.conf has the name {{link}} for this node. First edit the links and enter its current address.',
  'address.taken': '{{address}} is in use or reserved',
  'address.ceph':
    'Ceph is installed, or could not be checked. It has addresses of its own, which Steward does not change.',
  'address.gateway-outside': 'The gateway {{gateway}} is not in the network of {{address}}',
  'address.free': 'Make sure that no other device has {{address}}, and that it is outside the DHCP range',
  'address.storages':
    'The servers of these storages must allow {{address}}, for example in their NFS exports: {{names}}',
  'address.others':
    'These may still have {{address}}: DNS, firewall rules and IP sets, the migration network, monitoring, bookmarks and STEWARD_PVE_URL',
  'address.last-apply':
    'Routes change, or Steward uses a DNS name, so the removal of {{address}} stays pending. Check both, then apply the network changes.',
  'address.certificate': 'The certificate and its fingerprint stay. It names the old address until it is renewed.',
  'address.undo': 'Finish this change, then change the address back',
  'address.add-step': 'Add {{address}} beside the old address',
  'address.remove-step': 'Remove the old address {{address}}',
  'address.reach-step': 'Check that {{node}} answers at {{address}}',
  'address.unreached': '{{from}} cannot reach {{node}} at {{address}}',
  'address.hosts-step': 'Update /etc/hosts on {{node}}',
  'address.restart-step': 'Restart {{service}} on {{node}}',
  'address.stopped': '{{service}} is not running',
  'address.still-used': '{{by}} still uses {{address}}',
  'address.connection-step': 'Move Steward’s connection and SSH access',
  'network.timer':
    'Unless the change is confirmed within {{seconds}} s, {{node}} restores its current network settings by itself, even without a connection',
  'network.timer-waits': 'An earlier network change on {{node}} has not been confirmed yet. Wait a minute.',
  'network.hold-step': 'Save the network settings of {{node}}, and restore them in {{seconds}} s unless confirmed',
  'network.not-held': 'The timer on {{node}} is not running',
  'network.still-held': 'The timer on {{node}} is still running',
  'network.hold-over': 'Too little time was left to apply the change on {{node}} safely. Start again.',
  'network.file-changed': '/etc/network/interfaces on {{node}} has changed since the plan. Make a new plan.',
  'network.keep-step': 'Keep the new network settings of {{node}}',
  'network.keep-ask':
    'Steward reaches {{node}} with the new settings. Check that everything you need is reachable, then keep them. Otherwise the previous ones are restored.',
  'network.not-kept': 'The confirmation came too late, or did not reach {{node}}',
  'network.return-undo': 'Restores the previous network settings of {{node}}',
  'network.not-returned': '{{node}} has not restored the previous network settings',
  'network.returned':
    'Not confirmed: {{node}} has restored the previous network settings. The new ones are in /etc/network/interfaces.unconfirmed there.',
  'network.returned-errors':
    'Not confirmed: {{node}} has restored the previous network settings, but ifreload reported an error. Check the network of {{node}}.',
  'network.keep-unreachable':
    'Not confirmed in time, because {{node}} stopped responding. If it was off, it returns to its former network settings about 90 seconds after it has started. Retry checks that.',
  'network.return-unknown':
    'Not confirmed in time, and {{node}} still uses the new settings. Its SSH server does not respond.',

  'network.discard-title': 'Discard network changes on {{node}}',
  'network.discard-step': 'Discard the pending changes',
  'network.discard-costs': 'The network stays as it is',
  'network.discard-undo': 'Discarded changes have to be entered again',
} as const
