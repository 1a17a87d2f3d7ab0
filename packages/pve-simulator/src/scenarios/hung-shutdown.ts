import {
  describeContainer,
  day,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** Guests that ignore their shutdown: the tasks wait and hold the lock, so every further attempt fails. */
export const hungShutdown: Scenario = () => ({
  cluster: { name: 'stuck', version: 2 },
  nodes: [homeNode('attic', { uptime: 12 * day }), homeNode('cellar', { uptime: 12 * day })],
  storages: [localStorageDescription(), localLvmStorage()],
  guests: [
    describeVm([101, 'web', 'attic'], {}, { behaviour: 'ignores-acpi', config: { agent: '0' } }),
    describeVm([102, 'mail', 'attic'], {}, { behaviour: 'ignores-acpi', agent: 'dead' }),
    describeVm([103, 'windows', 'attic'], {}, { behaviour: 'frozen-qemu' }),
    describeContainer([104, 'dns', 'attic'], {}, { behaviour: 'ignores-acpi' }),
    describeVm([105, 'files', 'cellar']),
    describeVm([106, 'database', 'cellar'], {}, { uptime: 20, bootTime: 240 }),
  ],
  tasks: [
    {
      node: 'attic',
      type: 'qmshutdown',
      id: '101',
      user: 'lena@pve',
      age: 95,
      remaining: 3600,
      holdsLock: true,
      endsAs: 'VM quit/powerdown failed - got timeout',
    },
    {
      node: 'attic',
      type: 'qmstop',
      id: '101',
      user: 'lena@pve',
      age: 60,
      duration: 10,
      status: "can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout",
      log: ['trying to acquire lock...'],
    },
    {
      node: 'attic',
      type: 'qmreboot',
      id: '102',
      user: 'lena@pve',
      age: 40,
      remaining: 3600,
      holdsLock: true,
      endsAs: 'VM quit/powerdown failed - got timeout',
      log: ["QEMU Guest Agent is not running - VM 102 qga command 'guest-ping' failed - got timeout"],
    },
    {
      node: 'attic',
      type: 'vzshutdown',
      id: '104',
      user: 'lena@pve',
      age: 50,
      remaining: 3600,
      holdsLock: true,
      endsAs: 'container did not stop',
    },
  ],
})
