import {
  nightlyBackupsOf,
  describeContainer,
  day,
  homeNode,
  localStorageDescription,
  localLvmStorage,
  describeVm,
  nasStorage,
} from './builders/common.ts'
import type { Scenario } from './scenario.ts'

/** A cluster without any problem. A rule that finds something here is wrong. */
export const healthyScenario: Scenario = () => {
  const guests = [
    describeVm([101, 'home-assistant', 'ash'], { storage: 'nas' }, { config: { tags: 'home' }, load: 0.05 }),
    describeContainer([102, 'pihole', 'ash'], { storage: 'nas' }, { config: { tags: 'home' }, load: 0.01 }),
    describeVm([103, 'files', 'beech'], { memory: 4096, storage: 'nas' }, { load: 0.05 }),
    describeContainer([104, 'paperless', 'beech'], { memory: 1024, storage: 'nas' }, { load: 0.03 }),
    describeVm([105, 'photos', 'chestnut'], { memory: 4096, storage: 'nas' }, { load: 0.06 }),
  ]
  const backups = nightlyBackupsOf(guests, 'nas', 7)
  const node = (name: string, days: number, secondIp: string) =>
    homeNode(name, {
      secondIp,
      uptime: days * day,
      subscription: { status: 'active', level: 'c', nextduedate: '2030-01-01', key: 'pve1c-0000000000', message: '' },
      repositories: { enterprise: true },
    })
  return {
    cluster: { name: 'healthy', version: 3 },
    nodes: [node('ash', 20, '10.10.10.11'), node('beech', 19, '10.10.10.12'), node('chestnut', 18, '10.10.10.13')],
    storages: [
      localStorageDescription({ content: 'iso,vztmpl,import,snippets' }),
      localLvmStorage(),
      nasStorage({ volumes: backups.volumes }),
    ],
    guests,
    jobs: [
      {
        id: 'backup-nightly',
        schedule: '02:30',
        storage: 'nas',
        all: true,
        mode: 'snapshot',
        more: { 'prune-backups': 'keep-daily=7' },
      },
    ],
    tasks: backups.tasks,
  }
}
