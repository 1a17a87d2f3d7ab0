export const serialPorts = ['serial0', 'serial1', 'serial2', 'serial3'] as const
export type SerialPort = (typeof serialPorts)[number]
