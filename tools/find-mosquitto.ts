import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs the MQTT broker that the sensor tests start on loopback. */
ensureProgramInstalled('mosquitto', 'mosquitto')
