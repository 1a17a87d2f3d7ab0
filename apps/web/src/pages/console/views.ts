import { type SerialPort, serialPorts } from '@steward/contracts'

export type View = 'text' | 'screen' | SerialPort
export type Views = readonly [View, ...View[]]

export const textFirst: Views = ['text', 'screen']

/** The consoles of a VM, with its default first. Only a serial port of the type `socket` has a terminal. */
export function viewsOfVm(config: Readonly<Record<string, unknown>>): Views {
  const ports = serialPorts.filter((port) => config[port] === 'socket')
  const { vga } = config
  const type = typeof vga === 'string' ? /(?:^|,)(?:type=)?(serial\d)(?:,|$)/.exec(vga)?.[1] : undefined
  const display = ports.find((port) => port === type)
  return display ? [display, ...ports.filter((port) => port !== display), 'screen'] : ['screen', ...ports]
}
