export const serialPorts = ['serial0', 'serial1', 'serial2', 'serial3'] as const
export type SerialPort = (typeof serialPorts)[number]

/** A console that waits for ten seconds. The password is for the VNC protocol and valid once; a text console has none. */
export type ConsoleReply = { console: string; password: string }
