import { createSocket, type Socket } from 'node:dgram'

/** Receives the Wake-on-LAN packets for a node that is off. All nodes share one address, so it uses the API's port. */
export function openWakePort(port: number, mac: string, onWake: () => void): Socket {
  const magic = Buffer.from('ff'.repeat(6) + mac.replaceAll(':', '').repeat(16), 'hex')
  return createSocket('udp4', (packet) => packet.includes(magic) && onWake())
    // If another program has the port, the node just cannot be woken this way.
    .on('error', () => {})
    .bind(port, '127.0.0.1')
    .unref()
}
