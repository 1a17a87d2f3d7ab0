import type { ClusterStatus, FindingRow, GuestRow, NodeRow, NotificationFilter, StorageRow } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { isStorageMeasured, nodeVerdict } from '@steward/verdicts'
import { toPrintableText } from '../../runtime/printable-text.ts'
import { notificationStrings } from './messages/index.ts'

/** One message to an MQTT broker, which keeps the last one of each topic for later clients. */
export type MqttMessage = { topic: string; payload: string }

export type SensorSource = {
  id: string
  name: string
  quorum: ClusterStatus['quorum']['state']
  guests: readonly GuestRow[]
  /** Objects that were removed in PVE. */
  gone: readonly { kind: 'guest' | 'node' | 'storage'; id: string }[]
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  findings: readonly FindingRow[]
}

type Value = 'ON' | 'OFF' | number | null
type Sensor = { key: string; name: string; value: Value } & (
  | { kind: 'binary_sensor'; device: 'running' | 'connectivity' | 'problem' }
  | { kind: 'sensor'; unit: string | null }
)

/** Home Assistant lists each sensor separately. A cluster with more guests needs a tag that selects them. */
const maxGuests = 200
/** The most removed sensors to retract. It is unlikely that more were ever announced. */
const maxRemoved = 1000
/** After this long without an update, the sensors become unavailable in Home Assistant. */
const expireSec = 120

const nameOf = (key: string) => key.replaceAll(/[^A-Za-z0-9_-]/g, '_')
const isMeasurement = (key: string) => /^(storage\/|node\/[^/]+\/)/.test(key)
const onOff = (isOn: boolean | null): Value => (isOn === null ? null : isOn ? 'ON' : 'OFF')
const percent = (amount: number | null, whole: number | null): Value =>
  amount === null || !whole ? null : Math.round((amount / whole) * 100)

/**
 * A cluster as one device of Home Assistant, with its sensors and their values
 * (https://www.home-assistant.io/integrations/mqtt/#device-discovery-payload). Unknown values are null there too.
 */
export function homeAssistantMessagesOf(
  source: SensorSource,
  { route, locale }: { route: NotificationFilter; locale: Locale },
): MqttMessage[] {
  const sensors = sensorsOf(source, { route, locale })
  const device = `steward_${source.id}`
  const state = `steward/${source.id}/state`
  const components = sensors.map((sensor) => [
    nameOf(sensor.key),
    {
      platform: sensor.kind,
      unique_id: `${device}_${sensor.key}`,
      name: sensor.name,
      state_topic: state,
      value_template: `{{ value_json['${sensor.key}'] }}`,
      expire_after: expireSec,
      ...(sensor.kind === 'binary_sensor'
        ? { device_class: sensor.device }
        : sensor.unit !== null && { unit_of_measurement: sensor.unit, state_class: 'measurement' }),
    },
  ])
  // Home Assistant removes a sensor only if its settings are sent empty; leaving it out would keep it forever.
  const removed = [
    ...source.gone.flatMap(({ kind, id }) => [
      `${kind}/${id}`,
      ...(kind === 'node' ? [`node/${id}/cpu`, `node/${id}/memory`] : []),
    ]),
    // A changed tag, or a conversion to a template, may have removed a guest's sensor.
    ...source.guests.map(({ id }) => `guest/${id}`),
  ].map((key) => [nameOf(key), { platform: isMeasurement(key) ? 'sensor' : 'binary_sensor' }])
  const config = {
    device: {
      identifiers: [device],
      name: toPrintableText(source.name, 60),
      manufacturer: 'Steward',
      model: 'Proxmox VE',
    },
    origin: { name: 'Steward' },
    components: Object.fromEntries([...removed.slice(0, maxRemoved), ...components]),
  }
  return [
    { topic: `homeassistant/device/${device}/config`, payload: JSON.stringify(config) },
    { topic: state, payload: JSON.stringify(Object.fromEntries(sensors.map(({ key, value }) => [key, value]))) },
  ]
}

function sensorsOf(
  source: SensorSource,
  { route: { tags }, locale }: { route: NotificationFilter; locale: Locale },
): Sensor[] {
  const strings = notificationStrings[locale].sensors
  const open = source.findings.filter(({ state, snooze, onPurpose }) => state === 'open' && !snooze && !onPurpose)
  const grave = open.filter(({ severity }) => severity !== 'notice')
  const guests = source.guests
    .filter((guest) => !guest.template && (tags.length === 0 || guest.tags.some((tag) => tags.includes(tag))))
    .slice(0, maxGuests)
  const storages = new Map(source.storages.map((row) => [row.shared ? row.storage : row.id, row]))
  const isKnown = source.quorum !== 'unknown'
  return [
    { kind: 'binary_sensor', key: 'problem', name: strings.problem, device: 'problem', value: onOff(grave.length > 0) },
    { kind: 'sensor', key: 'problems', name: strings.problems, unit: null, value: grave.length },
    {
      kind: 'binary_sensor',
      key: 'quorate',
      name: strings.quorum,
      device: 'connectivity',
      value: onOff(isKnown ? source.quorum === 'quorate' || source.quorum === 'single-node' : null),
    },
    ...source.nodes.filter(({ ghost }) => !ghost).flatMap((node) => ofNode(node, strings)),
    ...guests.map((guest): Sensor => ({
      kind: 'binary_sensor',
      key: `guest/${guest.id}`,
      name: toPrintableText(guest.name ?? guest.id, 60),
      device: 'running',
      value: onOff(guest.unknown === null ? guest.state === 'running' : null),
    })),
    ...[...storages].map(([id, row]): Sensor => ({
      kind: 'sensor',
      key: `storage/${id}`,
      name: `${strings.storage} ${id}`,
      unit: '%',
      value: isStorageMeasured(row) ? percent(row.used, row.max) : null,
    })),
  ]
}

function ofNode(node: NodeRow, strings: (typeof notificationStrings)[Locale]['sensors']): Sensor[] {
  const { name, cpu, memory, memoryMax } = node
  const load = cpu === null ? null : Math.round(cpu * 100)
  return [
    {
      kind: 'binary_sensor',
      key: `node/${name}`,
      name,
      device: 'connectivity',
      value: onOff(nodeVerdict(node).isMember),
    },
    { kind: 'sensor', key: `node/${name}/cpu`, name: `${name} ${strings.cpu}`, unit: '%', value: load },
    {
      kind: 'sensor',
      key: `node/${name}/memory`,
      name: `${name} ${strings.memory}`,
      unit: '%',
      value: percent(memory, memoryMax),
    },
  ]
}
