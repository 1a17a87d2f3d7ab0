import type { NetworkInterface } from '../engine/rule-input.ts'
import { keyedTestReadings, node, testReading } from './inputs.ts'

/** Rule inputs for one node with these interfaces. */
export const networkInputs = (interfaces: readonly NetworkInterface[], changes: string | null = null, more = {}) => ({
  nodes: testReading([node('alder', more)]),
  nodeNetwork: keyedTestReadings({ alder: { interfaces, changes } }),
})
export const networkCardRow = (iface: string, more: Partial<NetworkInterface> = {}): NetworkInterface => ({
  iface,
  type: 'eth',
  exists: 1,
  active: 1,
  method: 'manual',
  ...more,
})
export const bridgeRow = (iface: string, ports: string, more: Partial<NetworkInterface> = {}): NetworkInterface => ({
  iface,
  type: 'bridge',
  active: 1,
  method: 'static',
  address: '192.0.2.1',
  bridge_ports: ports,
  ...more,
})
