/** A service as the README shows it. */
package org.acme.shop;
