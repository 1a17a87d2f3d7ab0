import { type SerialPort, serialPorts } from '@steward/contracts'

export type ConsoleView = 'text' | 'screen' | SerialPort
export type ConsoleViews = readonly [ConsoleView, ...ConsoleView[]]

export const containerConsoleViews: ConsoleViews = ['text', 'screen']

/** The consoles of a VM, with its default first. Only a serial port of the type `socket` has a terminal. */
export function consoleViewsOfVm(config: Readonly<Record<string, unknown>>): ConsoleViews {
  const ports = serialPorts.filter((port) => config[port] === 'socket')
  const { vga } = config
  const type = typeof vga === 'string' ? /(?:^|,)(?:type=)?(serial\d)(?:,|$)/.exec(vga)?.[1] : undefined
  const display = ports.find((port) => port === type)
  return display ? [display, ...ports.filter((port) => port !== display), 'screen'] : ['screen', ...ports]
}
